//! The functions of the C library through which the product and its libraries reach the clocks, the entropy and the disk of the machine.
//! The linker prefers these. Clocks and entropy are simulated on the thread of a run only. No sync reaches the host's disk.

#![allow(unsafe_code)]

use libc::{c_int, c_uint, c_void, clockid_t, size_t, ssize_t, timespec};
use simulation::{machine, syscalls};

/// The monotonic clock starts here, so that durations can be subtracted from it.
const UPTIME_MILLIS: i64 = 1_000_000_000;
/// The flag of a file with synchronous updates.
const SYNCHRONOUS: c_uint = rustix::fs::IFlags::SYNC.bits();

#[unsafe(no_mangle)]
unsafe extern "C" fn clock_gettime(clock: clockid_t, time: *mut timespec) -> c_int {
    if !machine::is_simulated() {
        // SAFETY: the arguments are those of the caller, who has the same contract with the kernel.
        return unsafe { libc::syscall(libc::SYS_clock_gettime, clock, time) } as c_int;
    }
    let millis = match clock {
        libc::CLOCK_REALTIME | libc::CLOCK_REALTIME_COARSE => machine::wall_clock().millis(),
        _ => UPTIME_MILLIS + machine::elapsed(),
    };
    // SAFETY: the caller passes a place for the result.
    unsafe { time.write(timespec { tv_sec: millis / 1000, tv_nsec: millis % 1000 * 1_000_000 }) };
    0
}

#[unsafe(no_mangle)]
unsafe extern "C" fn getrandom(buffer: *mut c_void, length: size_t, flags: c_uint) -> ssize_t {
    if !machine::is_simulated() || length == 0 {
        // SAFETY: as above.
        return unsafe { libc::syscall(libc::SYS_getrandom, buffer, length, flags) } as ssize_t;
    }
    // SAFETY: the caller passes `length` bytes to write to, which are initialised before they are borrowed.
    machine::fill(unsafe {
        buffer.write_bytes(0, length);
        std::slice::from_raw_parts_mut(buffer.cast(), length)
    });
    length.cast_signed()
}

#[unsafe(no_mangle)]
extern "C" fn fsync(file: c_int) -> c_int {
    if syscalls::sync(file) {
        return 0;
    }
    // SAFETY: each thread has a valid `errno`.
    unsafe { libc::__errno_location().write(libc::EIO) };
    -1
}

#[unsafe(no_mangle)]
extern "C" fn fdatasync(file: c_int) -> c_int {
    fsync(file)
}

/// The original makes nothing durable either.
#[unsafe(no_mangle)]
extern "C" fn sync_file_range(_file: c_int, _offset: i64, _length: i64, _flags: c_uint) -> c_int {
    0
}

/// The original is variadic. Linux passes its third argument like a fixed one.
#[unsafe(no_mangle)]
unsafe extern "C" fn ioctl(file: c_int, request: libc::Ioctl, argument: *mut c_uint) -> c_int {
    match request {
        libc::FS_IOC_GETFLAGS => {
            let flags = if syscalls::is_synchronous(file) { SYNCHRONOUS } else { 0 };
            // SAFETY: with this request, the caller passes a place for the flags.
            unsafe { argument.write(flags) };
        }
        // SAFETY: with this request, the caller passes the address of the flags.
        libc::FS_IOC_SETFLAGS if unsafe { argument.read() } == SYNCHRONOUS => {
            syscalls::make_synchronous(file)
        }
        // SAFETY: the arguments are those of the caller, who has the same contract with the kernel.
        _ => return unsafe { libc::syscall(libc::SYS_ioctl, file, request, argument) } as c_int,
    }
    0
}
