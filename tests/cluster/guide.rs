//! The commands in the guide for operators' scripts, run as a reader would.

use std::process::Command;

use test_support::Cluster;

mod with_tools {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn the_guide_drains_a_node_and_puts_it_back_into_service() {
        let (_, _, bash) =
            (prerequisites::program("jq"), prerequisites::program("uuidgen"), prerequisites::program("bash"));
        let cluster = Cluster::plan(3).hotels(Vec::new()).open().await;
        // Gives the drain something to move.
        cluster.lead("reservations/0", "n2").await;
        cluster.wait_until_healthy().await;
        let admin = cluster.admin("n1").await;
        let guide = admin.get("/docs/guides/operators.md").await.expect(200).text();
        let script: String =
            guide.split("```sh\n").skip(1).filter_map(|rest| rest.split("```").next()).collect();

        let directory = cluster.path().join("reader");
        std::fs::create_dir(&directory).unwrap();
        // `auberge client create` finds the administrator's credentials here.
        std::os::unix::fs::symlink(cluster.data("n1"), directory.join("auberge-data")).unwrap();
        let program = std::path::Path::new(env!("CARGO_BIN_EXE_auberge")).parent().unwrap();
        let path = format!("{}:{}", program.display(), std::env::var("PATH").unwrap());
        let mut command = Command::new(bash);
        command
            .arg("-c")
            .arg(script)
            .env("PATH", path)
            .env("AUBERGE_URL", cluster.url("n1"))
            .current_dir(&directory);
        let ran = tokio::task::block_in_place(|| command.output()).unwrap();
        let text = String::from_utf8_lossy(&ran.stdout);
        // The script fails unless the node becomes drained and safe to stop.
        assert!(ran.status.success(), "{text}{}", String::from_utf8_lossy(&ran.stderr));

        let node = admin.get("/v1/cluster/nodes/n2").await.expect(200).json();
        assert_eq!(node["state"], "up", "{text}");
        cluster.wait_until_healthy().await;
    }
}
