# @summary The audit log: whether it is written, its file, and size and number of rotated files.
type Discovery::Audit = Struct[
  {
    Optional['enabled']          => Boolean,
    Optional['path']             => Discovery::Absolute_path,
    Optional['rotate_bytes']     => Integer[1],
    Optional['rotate_max_files'] => Integer[0],
  }
]
