;; SPDX-License-Identifier: Apache-2.0
;; Copyright the Hanse authors
;; The counter of counters.mjs for the Stylus interface. The total is in slot 0.
;; Memory: 0 the slot's key, 32 the total, 64 selectors, 128 the input.
(module
  (import "vm_hooks" "read_args" (func $read_args (param i32)))
  (import "vm_hooks" "write_result" (func $write_result (param i32 i32)))
  (import "vm_hooks" "storage_load_bytes32" (func $load (param i32 i32)))
  (import "vm_hooks" "storage_cache_bytes32" (func $store (param i32 i32)))
  (import "vm_hooks" "storage_flush_cache" (func $flush (param i32)))
  (import "vm_hooks" "emit_log" (func $log (param i32 i32 i32)))
  (memory (export "memory") 1)
  (data (i32.const 64) "\6d\4c\e6\3c") ;; get()
  (data (i32.const 68) "\cb\e3\a0\72") ;; add(uint32)
  (data (i32.const 72) "\f0\ac\d7\d5") ;; spin()
  (data (i32.const 76) "\55\85\25\8d") ;; stylus_constructor()

  (func $selects (param $at i32) (result i32)
    (i32.eq (i32.load (i32.const 128)) (i32.load (local.get $at))))

  (func $swap_bytes (param $n i32) (result i32)
    (i32.or (i32.rotr (i32.and (local.get $n) (i32.const 0x00ff00ff)) (i32.const 8))
            (i32.rotl (i32.and (local.get $n) (i32.const 0xff00ff00)) (i32.const 8))))

  (func $add
    (i32.store (i32.const 60) (call $swap_bytes
      (i32.add (call $swap_bytes (i32.load (i32.const 60))) (call $swap_bytes (i32.load (i32.const 160))))))
    (call $store (i32.const 0) (i32.const 32))
    (call $flush (i32.const 0))
    (call $log (i32.const 60) (i32.const 4) (i32.const 0)))

  (func (export "user_entrypoint") (param i32) (result i32)
    (call $read_args (i32.const 128))
    (call $load (i32.const 0) (i32.const 32))
    (if (call $selects (i32.const 72)) (then (loop (br 0))))
    (if (i32.or (call $selects (i32.const 68)) (call $selects (i32.const 76)))
      (then (call $add))
      (else (if (i32.eqz (call $selects (i32.const 64))) (then (return (i32.const 1))))))
    (call $write_result (i32.const 32) (i32.const 32))
    (i32.const 0)))
