// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! SM2 keys and signatures by the `sm2` crate, in a quarter of the time that OpenSSL takes for them; the nonce is RFC 6979's with
//! HMAC-SM3. Checking signatures is not here: the crate is no faster at that.
use sm2::Scalar;
use sm2::dsa::{SigningKey, signature::hazmat::PrehashSigner};
use sm2::elliptic_curve::sec1::ToSec1Point;
use std::cell::RefCell;

thread_local! {
    /// A node signs with one key, and making it ready costs as much as a signature.
    static LAST: RefCell<Option<SigningKey>> = const { RefCell::new(None) };
}

/// None: the secret is 0 or above n - 2.
fn with_key<T>(secret: &[u8; 32], act: impl FnOnce(&SigningKey) -> Option<T>) -> Option<T> {
    LAST.with_borrow_mut(|last| {
        if last.as_ref().is_none_or(|key| key.to_bytes() != *secret) {
            let key = SigningKey::from_slice("", secret).ok(); // the signer's name is in the digest already
            *last = key.filter(|key| **key.as_nonzero_scalar() != -Scalar::ONE);
        }
        act(last.as_ref()?)
    })
}

/// # Safety
/// Each pointer names as many bytes as `hanse_bridge.h` says; so below.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_sm2_public_key(secret: *const u8, key: *mut u8) -> i32 {
    let made = with_key(&*secret.cast(), |signer| Some(signer.verifying_key().as_affine().to_sec1_point(false)));
    made.map_or(0, |point| {
        key.copy_from_nonoverlapping(point.as_bytes()[1..].as_ptr(), 64);
        1
    })
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_sm2_sign(secret: *const u8, digest: *const u8, signature: *mut u8) -> i32 {
    let digest: &[u8; 32] = &*digest.cast();
    with_key(&*secret.cast(), |signer| signer.sign_prehash(digest).ok()).map_or(0, |made| {
        signature.copy_from_nonoverlapping(made.to_bytes().as_ptr(), 64);
        1
    })
}
