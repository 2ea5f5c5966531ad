//! The two functions of the C library through which the standard library, tokio and the random number generators reach the machine.
//! The linker prefers these. Until a run begins, they do what the originals do.

#![allow(unsafe_code)]

use libc::{c_int, c_uint, c_void, clockid_t, size_t, ssize_t, timespec};
use simulation::machine;

/// The monotonic clock starts here, so that durations can be subtracted from it.
const UPTIME_MILLIS: i64 = 1_000_000_000;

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
