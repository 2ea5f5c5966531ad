//! `auberge import`.

mod folder;
mod hotels;
mod reservations;
mod short_lines;
mod statement;

use clap::Subcommand;

/// Commands for imports.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// Import hotels, room types, rate plans and inventory: one JSON object per line, upserted by `reference`. An interrupted
    /// import can be run again: hotels that were imported are left unchanged.
    Hotels(hotels::Arguments),
    /// Import a hotel's reservations from the export of a portal or another program, or from a file with the columns reference,
    /// check_in, check_out, room_type, adults, total and status. Headings and values that have one meaning are recognised; for any
    /// other, the error names an option. No mail is sent and nothing is
    /// charged. A file with an error changes nothing, and neither does a second run.
    Reservations(reservations::Arguments),
    /// Import a folder of `auberge export`: the hotel with its calendar, rooms, guests, companies, blocks, reservations, invoices, feeds
    /// and photos. No mail is sent and nothing is charged. An interrupted import can be run again.
    Folder(folder::Arguments),
    /// Match a bank statement with deposits, invoices and portals' bookings. Records the certain matches, and lists the other transfers.
    /// A transfer is recorded once, however often it is imported.
    Statement(statement::Arguments),
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    match arguments {
        Arguments::Folder(arguments) => folder::run(arguments).await,
        Arguments::Hotels(arguments) => hotels::run(arguments).await,
        Arguments::Reservations(arguments) => reservations::run(arguments).await,
        Arguments::Statement(arguments) => statement::run(arguments).await,
    }
}
