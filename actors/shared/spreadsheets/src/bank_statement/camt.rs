//! CAMT.053 of ISO 20022, in any version.
//!
//! The crate `camt053` is not used: it has the versions 2 and 8 by the Dutch guidelines, and a match needs only a dozen elements, whose
//! paths are the same in all versions.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;

use contracts::reservations::{BANK_LINES_MAX, BankLine};
use group::work::Deadline;
use quick_xml::events::Event;
use zip::ZipArchive;

use super::{BYTES_MAX, OwnAccount, bank_line};
use crate::LineError;
use crate::file::{self, Fault};
use crate::values::DecimalMark;

/// No path of the standard is half as long, in bytes.
const PATH_BYTES_MAX: usize = 500;
const STATEMENT: &str = "/Document/BkToCstmrStmt/Stmt";

#[derive(Default)]
struct Statement {
    id: String,
    account: String,
    currency: String,
    entries: Vec<Entry>,
}

/// One booking on the account. A bank can book several transfers as one.
#[derive(Default)]
struct Entry {
    amount: String,
    currency: String,
    is_debit: bool,
    is_reversal: bool,
    is_pending: bool,
    booked_on: String,
    value_date: String,
    text: String,
    transactions: Vec<Transaction>,
}

#[derive(Default)]
struct Transaction {
    amount: String,
    is_debit: Option<bool>,
    debtor: String,
    creditor: String,
    text: String,
    is_return: bool,
}

/// The XML documents of a file; none if it is a table.
pub(super) fn documents(bytes: &[u8], deadline: &Deadline) -> Result<Vec<String>, Fault> {
    if !bytes.starts_with(b"PK\x03\x04") {
        let text = file::decoded(bytes).map(|(text, _)| text);
        return Ok(Vec::from_iter(text.ok().filter(|text| text.trim_start().starts_with('<'))));
    }
    // Entries can share their compressed bytes.
    let mut archive = ZipArchive::new(deadline.reader(bytes, 4 * BYTES_MAX))?;
    if archive.index_for_name("[Content_Types].xml").is_some() {
        return Ok(Vec::new());
    }
    let (mut documents, mut bytes_left) = (Vec::new(), 2 * BYTES_MAX);
    for index in 0..archive.len() {
        let part = archive.by_index(index)?;
        let name = part.name()?.to_ascii_lowercase();
        // macOS adds a file with the attributes of each.
        if name.rsplit('.').next() == Some("xml") && !name.starts_with("__macosx/") {
            let mut xml = Vec::new();
            part.take(bytes_left as u64 + 1).read_to_end(&mut xml)?;
            bytes_left = bytes_left.checked_sub(xml.len()).ok_or(Fault::TooLarge)?;
            documents.push(file::decoded(&xml)?.0);
        }
    }
    Ok(documents)
}

/// The lines of the hotel's account. A file can also have the statements of other accounts.
pub(super) fn read(
    documents: &[String],
    own: &OwnAccount,
    deadline: &Deadline,
) -> Result<Vec<BankLine>, LineError> {
    let mut statements = Vec::new();
    for document in documents {
        parse(document, &mut statements, deadline).ok_or_else(|| own.error(1, "statement-not-camt", ""))?;
    }
    let first = statements.first().ok_or_else(|| own.error(1, "statement-not-camt", ""))?;
    if !statements.iter().any(|statement| own.is(&statement.account)) {
        return Err(own.other_account(1, &first.account));
    }
    let (mut lines, mut seen) = (Vec::new(), BTreeSet::new());
    // The statements of a day and of its week overlap. So a line counts as often as one statement has it, with all its pages.
    let (mut in_statement, mut kept) = (BTreeMap::<_, u32>::new(), BTreeMap::<_, u32>::new());
    for statement in statements.iter().filter(|statement| own.is(&statement.account)) {
        own.require_currency(1, &statement.currency)?;
        // An archive can have a file twice. The pages of a long statement share their id.
        let summary: Vec<_> = statement.entries.iter().map(|one| (&one.booked_on, &one.amount)).collect();
        if !seen.insert((&statement.id, summary)) {
            continue;
        }
        for entry in statement.entries.iter().filter(|entry| !entry.is_pending) {
            for line in entry.lines(lines.len() as u64 + 1, own)? {
                let key = (line.date, line.amount, line.name.clone(), line.text.clone());
                let (count, kept) = (
                    in_statement.entry((&statement.id, key.clone())).or_default(),
                    kept.entry(key).or_default(),
                );
                *count += 1;
                if *count > *kept {
                    *kept += 1;
                    lines.push(BankLine { number: lines.len() as u32 + 1, ..line });
                }
            }
        }
    }
    Ok(lines)
}

impl Entry {
    /// A line for each transaction, if their amounts add up to the entry's. Otherwise they are in another currency, or before fees.
    fn lines(&self, number: u64, own: &OwnAccount) -> Result<Vec<BankLine>, LineError> {
        own.require_currency(number, &self.currency)?;
        let written = if self.booked_on.is_empty() { &self.value_date } else { &self.booked_on };
        // A time or an offset can follow.
        let date = written.get(..10).and_then(|date| date.parse().ok());
        let date = date.ok_or_else(|| own.error(number, "invalid-date", written))?;
        let signed = |text: &str, is_debit: bool| {
            own.amount(number, text, Some(DecimalMark::Point))
                .map(|amount| if is_debit { -amount } else { amount })
        };
        let total = signed(&self.amount, self.is_debit)?;
        let own_amount = |one: &Transaction| signed(&one.amount, one.is_debit.unwrap_or(self.is_debit)).ok();
        let amounts: Option<Vec<i64>> = self.transactions.iter().map(own_amount).collect();
        let parts: Vec<(i64, &[Transaction])> = match amounts {
            Some(amounts)
                if amounts.len() > 1
                    && amounts.iter().copied().map(i128::from).sum::<i128>() == total.into() =>
            {
                amounts.into_iter().zip(self.transactions.chunks(1)).collect()
            }
            _ => vec![(total, &self.transactions)],
        };
        let mut lines = Vec::new();
        for (amount, transactions) in parts {
            let is_return = self.is_reversal || transactions.iter().any(|one| one.is_return);
            // A return can name the parties of the original.
            let name = |one: &Transaction| match (is_return, amount < 0) {
                (true, _) => format!("{} {}", one.debtor, one.creditor),
                (false, true) => one.creditor.clone(),
                (false, false) => one.debtor.clone(),
            };
            let name = transactions.first().map(name).unwrap_or_default();
            let text = transactions.iter().map(|one| one.text.as_str()).collect::<String>();
            let text = if text.is_empty() { &self.text } else { &text };
            lines.push(bank_line(number, date, amount, [&name, text], is_return));
        }
        Ok(lines)
    }
}

/// Adds the statements of a document. `None` if it is not well-formed, or was cut off.
fn parse(xml: &str, statements: &mut Vec<Statement>, deadline: &Deadline) -> Option<()> {
    let mut reader = quick_xml::Reader::from_str(xml);
    reader.config_mut().expand_empty_elements = true;
    reader.config_mut().allow_dangling_amp = true;
    let (mut path, mut text, mut currency) = (String::new(), String::new(), String::new());
    while !deadline.has_passed() && path.len() <= PATH_BYTES_MAX {
        match reader.read_event().ok()? {
            Event::Start(tag) => {
                path.extend(["/", tag.local_name().as_ref()]);
                text.clear();
                currency = tag
                    .try_get_attribute("Ccy")
                    .ok()?
                    .map(|code| code.value.into_owned())
                    .unwrap_or_default();
                match path.strip_prefix(STATEMENT) {
                    Some("") => statements.push(Statement::default()),
                    Some("/Ntry") => statements.last_mut()?.entries.push(Entry::default()),
                    Some("/Ntry/NtryDtls/TxDtls") => {
                        statements.last_mut()?.entries.last_mut()?.transactions.push(Transaction::default());
                    }
                    _ => {}
                }
            }
            Event::End(_) => {
                if let Some((inner, statement)) = path.strip_prefix(STATEMENT).zip(statements.last_mut()) {
                    statement.set(inner, text.trim(), &currency);
                    // So many are refused anyway.
                    statement.entries.truncate(4 * BANK_LINES_MAX);
                }
                path.truncate(path.rfind('/')?);
                text.clear();
            }
            Event::Text(part) => text.push_str(&part),
            Event::CData(part) => text.push_str(&part),
            Event::GeneralRef(name) => {
                text.push_str(&quick_xml::escape::unescape(&format!("&{};", &*name)).ok()?);
            }
            Event::Eof => return path.is_empty().then_some(()),
            _ => {}
        }
    }
    None
}

impl Statement {
    fn set(&mut self, path: &str, text: &str, currency: &str) {
        match (path, path.strip_prefix("/Ntry/").zip(self.entries.last_mut())) {
            (_, Some((path, entry))) => entry.set(path, text, currency),
            ("/Id", _) => self.id = text.into(),
            ("/Acct/Id/IBAN" | "/Acct/Id/Othr/Id", _) => self.account = text.into(),
            ("/Acct/Ccy", _) => self.currency = text.into(),
            _ => {}
        }
    }
}

impl Entry {
    fn set(&mut self, path: &str, text: &str, currency: &str) {
        match (path, path.strip_prefix("NtryDtls/TxDtls/").zip(self.transactions.last_mut())) {
            (_, Some((path, transaction))) => transaction.set(path, text),
            ("Amt", _) => (self.amount, self.currency) = (text.into(), currency.into()),
            ("CdtDbtInd", _) => self.is_debit = text == "DBIT",
            ("RvslInd", _) => self.is_reversal = matches!(text, "true" | "1"),
            ("Sts" | "Sts/Cd", _) => self.is_pending |= matches!(text, "PDNG" | "INFO" | "FUTR"),
            ("BookgDt/Dt" | "BookgDt/DtTm", _) => self.booked_on = text.into(),
            ("ValDt/Dt" | "ValDt/DtTm", _) => self.value_date = text.into(),
            ("AddtlNtryInf", _) => self.text = text.into(),
            _ => {}
        }
    }
}

impl Transaction {
    fn set(&mut self, path: &str, text: &str) {
        let append = |to: &mut String| to.extend([text, " "]);
        // Later versions wrap a party in `Pty`.
        match path.strip_suffix("/Pty/Nm").or_else(|| path.strip_suffix("/Nm")).unwrap_or(path) {
            "Amt" | "AmtDtls/TxAmt/Amt" if self.amount.is_empty() => self.amount = text.into(),
            "CdtDbtInd" => self.is_debit = Some(text == "DBIT"),
            "RtrInf" => self.is_return = true,
            _ if text.is_empty() || text == "NOTPROVIDED" => {}
            "RltdPties/Dbtr" | "RltdPties/UltmtDbtr" => append(&mut self.debtor),
            "RltdPties/Cdtr" => append(&mut self.creditor),
            "Refs/EndToEndId"
            | "RmtInf/Ustrd"
            | "RmtInf/Strd/RfrdDocInf/Nb"
            | "RmtInf/Strd/CdtrRefInf/Ref"
            | "RmtInf/Strd/AddtlRmtInf" => append(&mut self.text),
            "AddtlTxInf" if self.text.is_empty() => append(&mut self.text),
            _ => {}
        }
    }
}
