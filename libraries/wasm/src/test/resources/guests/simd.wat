;; Uses a proposal that is refused.
(module
  (func (export "run") (drop (i32x4.splat (i32.const 1)))))
