;; Counts the words of the input, in WebAssembly's text format.
(module
  (import "extism:host/env" "input_length" (func $input_length (result i64)))
  (import "extism:host/env" "input_load_u8" (func $input_byte (param i64) (result i32)))
  (import "extism:host/env" "alloc" (func $alloc (param i64) (result i64)))
  (import "extism:host/env" "store_u8" (func $store (param i64 i32)))
  (import "extism:host/env" "output_set" (func $output (param i64 i64)))

  (func (export "count") (result i32)
    (local $at i64) (local $words i32) (local $in_word i32) (local $is_letter i32) (local $end i64)
    (block $done
      (loop $next
        (br_if $done (i64.ge_u (local.get $at) (call $input_length)))
        (local.set $is_letter (i32.gt_u (call $input_byte (local.get $at)) (i32.const 32)))
        (local.set $words (i32.add (local.get $words) (i32.gt_u (local.get $is_letter) (local.get $in_word))))
        (local.set $in_word (local.get $is_letter))
        (local.set $at (i64.add (local.get $at) (i64.const 1)))
        (br $next)))
    ;; The digits are written from the end of a block.
    (local.set $at (local.tee $end (i64.add (call $alloc (i64.const 10)) (i64.const 10))))
    (loop $digit
      (local.set $at (i64.sub (local.get $at) (i64.const 1)))
      (call $store (local.get $at) (i32.add (i32.const 48) (i32.rem_u (local.get $words) (i32.const 10))))
      (br_if $digit (local.tee $words (i32.div_u (local.get $words) (i32.const 10)))))
    (call $output (local.get $at) (i64.sub (local.get $end) (local.get $at)))
    (i32.const 0)))
