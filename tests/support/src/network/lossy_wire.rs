//! A wire that delays and drops packets, with VDE's `wirefilter`. Unlike `tc netem`, it needs no module of the kernel.

use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use prerequisites::program;

use super::run;

/// A lossy wire between a host's port and its bridge: port, a bridge of its own, a tap, the filter, another tap, the bridge.
/// Dropping it connects the port directly again.
#[derive(Debug)]
pub struct LossyWire {
    port: String,
    bridge: String,
    processes: Vec<Child>,
    sockets: tempfile::TempDir,
}

impl LossyWire {
    /// Inserts the wire. Delay and loss apply in each direction.
    pub(super) fn insert(port: &str, bridge: &str, delay_ms: f64, loss_percent: f64) -> Self {
        let (switch, filter) = (program("vde_switch"), program("wirefilter"));
        let sockets = tempfile::tempdir().expect("cannot create a temporary directory");
        let mut wire =
            Self { port: port.to_owned(), bridge: bridge.to_owned(), processes: Vec::new(), sockets };
        // A killed test may have left them behind.
        wire.remove_devices();
        let [side, near, far] = wire.devices();
        let ip = |words: &[&str]| run(&[&["ip"], words].concat()).expect("cannot insert a lossy wire");
        ip(&["link", "add", &side, "up", "type", "bridge", "stp_state", "0"]);
        for (tap, bridge) in [(&near, side.as_str()), (&far, bridge)] {
            ip(&["tuntap", "add", tap, "mode", "tap"]);
            ip(&["link", "set", tap, "master", bridge, "up"]);
        }
        // The filter's first end cannot be a tap, so a hub stands in between.
        let hub = wire.sockets.path().join("hub");
        wire.start(Command::new(switch).args(["--hub", "--tap", &near, "--sock"]).arg(&hub));
        let begun = Instant::now();
        while !hub.join("ctl").exists() {
            assert!(begun.elapsed() < crate::PATIENCE, "vde_switch did not start");
            std::thread::sleep(Duration::from_millis(10));
        }
        let ends = format!("{}:tap://{far}", hub.display());
        wire.start(Command::new(filter).args([
            "-v",
            &ends,
            "-d",
            &delay_ms.to_string(),
            "-l",
            &loss_percent.to_string(),
        ]));
        ip(&["link", "set", port, "master", &side]);
        wire
    }

    /// Both programs run until their standard input ends, so they do not outlive a killed test.
    fn start(&mut self, command: &mut Command) {
        let started = command.stdin(Stdio::piped()).stdout(Stdio::null()).spawn();
        self.processes.push(started.expect("cannot start a program of VDE"));
    }

    /// The names of the wire's own bridge and of its two taps.
    fn devices(&self) -> [String; 3] {
        ["s", "a", "b"].map(|suffix| format!("{}{suffix}", self.port))
    }

    fn remove_devices(&self) {
        for device in self.devices() {
            let _ = run(&["ip", "link", "del", &device]);
        }
    }
}

impl Drop for LossyWire {
    fn drop(&mut self) {
        let _ = run(&["ip", "link", "set", &self.port, "master", &self.bridge]);
        for process in &mut self.processes {
            let _ = process.kill();
            let _ = process.wait();
        }
        self.remove_devices();
    }
}
