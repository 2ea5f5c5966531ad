//! A command that is encoded once.

use protocol::Contract;

/// A command with its encoded bytes. The same bytes are hashed for the idempotency key, written to the log, and sent to
/// other nodes.
pub struct EncodedCommand<C: Contract> {
    /// Boxed because some commands have kilobytes, which would be copied with each future that contains them.
    command: Box<C::Command>,
    bytes: Vec<u8>,
}

impl<C: Contract> EncodedCommand<C> {
    /// Encodes a command.
    pub fn encode(command: C::Command) -> Self {
        Self { bytes: C::codecs().command.encode(&command), command: Box::new(command) }
    }

    /// A command with the bytes that it was decoded from.
    pub(super) fn from_parts(command: C::Command, bytes: Vec<u8>) -> Self {
        Self { command: Box::new(command), bytes }
    }

    /// The command.
    pub fn command(&self) -> &C::Command {
        &self.command
    }

    /// The encoded command, with its format version.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }
}
