//! A node's connection to its cluster: the mesh, and the nodes' announcements. Does not depend on [`crate::Node`].

pub(crate) mod batcher;
pub(crate) mod fenced;
pub(crate) mod status_delta;
pub(crate) mod transport;
pub(crate) mod view;

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use mesh::Link;
use tokio::sync::watch;
use tokio::task::JoinHandle;

use crate::limits::Limits;
use fenced::FencementSync;
use transport::MeshTransport;
use view::{ClusterView, NodeInfo, NodeStatus};

/// An append message is closed when it has grown to this size. Larger messages would use the mesh's bulk lane.
const MESSAGE_BYTES_MAX: usize = 512 << 10;

pub(crate) struct Cluster {
    pub mesh: Arc<dyn Link>,
    /// This node's name.
    pub name: Arc<str>,
    pub transport: Arc<MeshTransport>,
    pub key: token::ClusterKey,
    pub view: watch::Sender<Arc<ClusterView>>,
    pub fencing_sync: FencementSync,
    pub info: NodeInfo,
    pub incarnation: u64,
    /// This node's latest announcement.
    pub latest_status: watch::Sender<Option<Arc<NodeStatus>>>,
    leaving: OnceLock<()>,
    tasks: Mutex<Vec<JoinHandle<()>>>,
}

impl Cluster {
    pub fn new(
        mesh: Arc<dyn Link>,
        info: NodeInfo,
        key: token::ClusterKey,
        fenced: fenced::FencedReplicas,
    ) -> Self {
        let mut view = ClusterView::default();
        view.fenced = Arc::new(fenced.clone());
        Self {
            name: mesh.identity().node.as_str().into(),
            transport: Arc::new(MeshTransport::new(Arc::clone(&mesh))),
            mesh,
            key,
            view: watch::Sender::new(Arc::new(view)),
            fencing_sync: FencementSync::new(fenced),
            info,
            incarnation: rand::random(),
            latest_status: watch::Sender::new(None),
            leaving: OnceLock::new(),
            tasks: Mutex::default(),
        }
    }

    /// Consensus settings of groups that may have several replicas.
    pub fn settings(&self, limits: &Limits) -> consensus::Settings {
        consensus::Settings {
            heartbeat_ms: u64::try_from(limits.heartbeat.as_millis()).unwrap_or(u64::MAX),
            message_bytes_max: MESSAGE_BYTES_MAX,
            snapshot_every_entries: limits.log_cut_every_entries,
            keep_entries: limits.log_kept_entries,
            keep_for: limits.log_kept_for,
            ..consensus::Settings::default()
        }
    }

    pub fn view(&self) -> Arc<ClusterView> {
        Arc::clone(&self.view.borrow())
    }

    /// From now on this node announces that it is about to stop.
    pub fn leave(&self) {
        let _ = self.leaving.set(());
    }

    pub fn is_leaving(&self) -> bool {
        self.leaving.get().is_some()
    }

    /// These tasks run until [`Cluster::stop`].
    pub fn run(&self, tasks: impl IntoIterator<Item = JoinHandle<()>>) {
        self.tasks.lock().unwrap_or_else(PoisonError::into_inner).extend(tasks);
    }

    pub fn stop(&self) {
        let mut tasks = self.tasks.lock().unwrap_or_else(PoisonError::into_inner);
        tasks.drain(..).for_each(|task| task.abort());
    }
}
