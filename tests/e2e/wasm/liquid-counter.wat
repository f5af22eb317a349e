;; SPDX-License-Identifier: Apache-2.0
;; Copyright the Hanse authors
;; The counter of counters.mjs for the Liquid interface. The total is stored under the key "total".
;; Memory: 0 the key, 8 the revert message, 64 selectors, 96 the total, 128 the input.
(module
  (import "bcos" "getCallData" (func $get_call_data (param i32)))
  (import "bcos" "finish" (func $finish (param i32 i32)))
  (import "bcos" "revert" (func $revert (param i32 i32)))
  (import "bcos" "getStorage" (func $load (param i32 i32 i32) (result i32)))
  (import "bcos" "setStorage" (func $store (param i32 i32 i32 i32)))
  (import "bcos" "log" (func $log (param i32 i32 i32 i32 i32 i32 i32)))
  (memory (export "memory") 1)
  (data (i32.const 0) "total")
  (data (i32.const 8) "\20" "rejected")
  (data (i32.const 64) "\6d\4c\e6\3c") ;; get()
  (data (i32.const 68) "\cb\e3\a0\72") ;; add(uint32)
  (data (i32.const 72) "\f0\ac\d7\d5") ;; spin()

  (func $selects (param $at i32) (result i32)
    (i32.eq (i32.load (i32.const 128)) (i32.load (local.get $at))))

  (func $add (param $amount i32)
    (i32.store (i32.const 96) (i32.add (i32.load (i32.const 96)) (local.get $amount)))
    (call $store (i32.const 0) (i32.const 5) (i32.const 96) (i32.const 4))
    (call $log (i32.const 96) (i32.const 4) (i32.const 0) (i32.const 0) (i32.const 0) (i32.const 0) (i32.const 0)))

  (func (export "hash_type") (result i32) (i32.const 0))

  (func (export "deploy")
    (call $get_call_data (i32.const 128))
    (call $add (i32.load (i32.const 128))))

  (func (export "main")
    (call $get_call_data (i32.const 128))
    (drop (call $load (i32.const 0) (i32.const 5) (i32.const 96)))
    (if (call $selects (i32.const 72)) (then (loop (br 0))))
    (if (call $selects (i32.const 68))
      (then (call $add (i32.load (i32.const 132))))
      (else (if (i32.eqz (call $selects (i32.const 64))) (then (call $revert (i32.const 8) (i32.const 9))))))
    (call $finish (i32.const 96) (i32.const 4))))
