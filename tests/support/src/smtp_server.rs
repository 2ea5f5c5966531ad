//! A third-party SMTP server (`aiosmtpd`).

use std::path::PathBuf;
use std::process::Command;

use crate::{BackgroundProcess, Mail, TestServer, free_port, workspace};

/// An SMTP server that stores the mails it receives.
pub struct SmtpServer {
    pub directory: tempfile::TempDir,
    pub port: u16,
    secured: bool,
    process: Option<BackgroundProcess>,
}

#[allow(clippy::missing_panics_doc, reason = "they panic when the test cannot go on")]
impl SmtpServer {
    pub async fn open(secured: bool) -> Self {
        prerequisites::python_program("python");
        let mut post = Self {
            directory: tempfile::tempdir().expect("a temporary file"),
            port: free_port(),
            secured,
            process: None,
        };
        post.start().await;
        post
    }

    pub async fn start(&mut self) {
        let python = prerequisites::python_program("python");
        let mut command = Command::new(python);
        command
            .arg(workspace().join("tests/third_party/smtp.py"))
            .arg(self.port.to_string())
            .arg(self.directory.path());
        if self.secured {
            command.arg("innkeeper:a word to get in");
        }
        let mut process = BackgroundProcess::start(&mut command, &self.directory.path().join("post.log"));
        process.listens(self.port).await;
        self.process = Some(process);
    }

    pub fn stop(&mut self) {
        self.process = None;
    }

    pub fn mails(&self) -> Vec<Mail> {
        crate::read_mails(self.directory.path())
    }

    pub async fn mail(&self, to: &str, subject: &str) -> Mail {
        crate::eventually(&format!("a mail to {to} about {subject}"), || async {
            self.mails().into_iter().find(|mail| mail.to.contains(to) && mail.subject.contains(subject))
        })
        .await
    }

    /// Has `dkimpy` verify the signature of every mail against a DNS record, and of a changed copy of each, which must fail.
    pub fn assert_signed(&self, (name, value): (&str, &str)) {
        let mut command = Command::new(prerequisites::python_program("python"));
        crate::Ran::of(
            command
                .arg(workspace().join("tests/third_party/verify_dkim.py"))
                .arg(self.directory.path())
                .args([name, value]),
        )
        .done();
    }

    pub fn certificate(&self) -> PathBuf {
        self.directory.path().join("ca.pem")
    }

    pub fn server(&self) -> crate::Plan {
        let plan = TestServer::plan()
            .variable("AUBERGE_MAIL__TRANSPORT", "smtp")
            .variable("AUBERGE_MAIL__HOST", "localhost")
            .variable("AUBERGE_MAIL__PORT", self.port.to_string());
        if !self.secured {
            return plan.variable("AUBERGE_MAIL__ENCRYPTION", "none");
        }
        let password = self.directory.path().join("password");
        std::fs::write(&password, "a word to get in\n").expect("a temporary file");
        plan.variable("AUBERGE_MAIL__ENCRYPTION", "starttls")
            .variable("AUBERGE_MAIL__ROOT_CA", self.certificate().to_string_lossy())
            .variable("AUBERGE_MAIL__USER", "innkeeper")
            .variable("AUBERGE_MAIL__PASSWORD_FILE", password.to_string_lossy())
    }
}
