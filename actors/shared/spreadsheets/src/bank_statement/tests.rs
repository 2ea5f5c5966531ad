use std::io::Write;

use super::*;

const IBAN: &str = "NL91ABNA0417164300";

fn read(file: impl AsRef<[u8]>) -> Result<Vec<String>, String> {
    let own = OwnAccount { iban: IBAN.into(), currency: Currency::EUR, locale: Locale::DEFAULT };
    let shown = |BankLine { date, amount, name, text, is_return, .. }: BankLine| {
        format!("{date} {amount} {name}: {text}{}", if is_return { " (return)" } else { "" })
    };
    let lines = own.read(file.as_ref(), &Deadline::unlimited()).map_err(|error| error.to_string())?;
    Ok(lines.into_iter().map(shown).collect())
}

fn camt(account: &str, entries: &str) -> String {
    format!(
        "<?xml version=\"1.0\"?>\n<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.053.001.08\"><BkToCstmrStmt><Stmt><Id>7</Id>\
         <Acct><Id><IBAN>{account}</IBAN></Id></Acct>{entries}</Stmt></BkToCstmrStmt></Document>"
    )
}

fn entry(amount: &str, direction: &str, inner: &str) -> String {
    format!(
        "<Ntry><Amt Ccy=\"EUR\">{amount}</Amt><CdtDbtInd>{direction}</CdtDbtInd><BookgDt><Dt>2027-03-04</Dt></BookgDt>\
         <ValDt><Dt>2027-03-05</Dt></ValDt>{inner}</Ntry>"
    )
}

fn transaction(amount: &str, name: &str, text: &str) -> String {
    format!(
        "<TxDtls><Amt Ccy=\"EUR\">{amount}</Amt><RltdPties><Dbtr><Pty><Nm>{name}</Nm></Pty></Dbtr></RltdPties>\
         <RmtInf><Ustrd>{text}</Ustrd></RmtInf></TxDtls>"
    )
}

#[test]
fn camt_has_a_line_for_each_booked_transfer() {
    let [ada, bo] = [transaction("1200.5", "Ada &amp; Sons", "K7QM"), transaction("30", "Bo", "000123")];
    let entries = [
        entry("1230.500", "CRDT", &format!("<NtryDtls>{ada}{bo}</NtryDtls>")),
        entry("1228.00", "CRDT", &format!("<NtryDtls>{ada}{bo}</NtryDtls>")),
        entry("5.00", "CRDT", "<Sts><Cd>PDNG</Cd></Sts>"),
        entry("30.00", "DBIT", &format!("<RvslInd>true</RvslInd><NtryDtls>{bo}</NtryDtls>")),
        entry("2.50", "DBIT", "<Sts>BOOK</Sts><AddtlNtryInf>Fees</AddtlNtryInf>"),
    ];
    let file = camt(IBAN, &entries.concat());
    let expected = [
        "2027-03-04 120050 Ada & Sons: K7QM",
        "2027-03-04 3000 Bo: 000123",
        "2027-03-04 122800 Ada & Sons: K7QM 000123",
        "2027-03-04 -3000 Bo: 000123 (return)",
        "2027-03-04 -250 : Fees",
    ];
    assert_eq!(read(&file).unwrap(), expected);

    let mut archive = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    let other = camt("DE89370400440532013000", &entries[0]);
    let week = camt(IBAN, &entries[1..].concat()).replace("<Id>7", "<Id>8");
    for (name, xml) in [("a.xml", &other), ("b.XML", &file), ("b (1).xml", &file), ("c.xml", &week)] {
        archive.start_file(name, zip::write::SimpleFileOptions::default()).unwrap();
        archive.write_all(xml.as_bytes()).unwrap();
    }
    assert_eq!(read(archive.finish().unwrap().into_inner()).unwrap(), expected);
}

#[test]
fn the_tables_of_several_banks_give_the_same_lines() {
    for file in [
        "Date,Amount,Name,Reference\n2027-03-04,\"1,200.50\",Ada,K7QM\n2027-03-05,-30,Bo,Rent\n",
        "Date,Description,Payee,Money out,Money in\n03/04/2027,K7QM,Ada,,1200.50\n03/05/2027,Rent,Bo,30.00,\nTotal,,,30.00,1200.50\n",
        "\"Datum\";\"Naam / Omschrijving\";\"Rekening\";\"Tegenrekening\";\"Af Bij\";\"Bedrag (EUR)\";\"Mededelingen\"\n\
         20270304;Ada;NL91ABNA0417164300;NL1;Bij;1200,50;K7QM\n20270305;Bo;NL91ABNA0417164300;;Af;30,00;Rent\n\
         20270305;Cy;NL02ABNA0123456789;;Bij;9,00;Savings\n",
        "IBAN/BBAN,Munt,Datum,Rentedatum,Bedrag,Naam tegenpartij,Omschrijving-1,Omschrijving-2\n\
         NL91ABNA0417164300,EUR,2027-03-04,2027-03-01,\"+1200,50\",Ada,K7QM,\n417164300,EUR,2027-03-05,2027-03-01,\"-30,00\",Bo,,Rent\n",
        "Konto;NL91 ABNA 0417 1643 00\n\nBuchungstag;Valutadatum;Verwendungszweck;Beguenstigter/Zahlungspflichtiger;Betrag;Waehrung;Info\n\
         04.03.27;04.03.27;K7QM;Ada;1.200,50;EUR;Umsatz gebucht\n05.03.27;05.03.27;Rent;Bo;30,00-;EUR;Umsatz gebucht\n\
         06.03.27;;Soon;Cy;9,00;EUR;Umsatz vorgemerkt\n",
    ] {
        assert_eq!(
            read(file).unwrap(),
            ["2027-03-04 120050 Ada: K7QM", "2027-03-05 -3000 Bo: Rent"],
            "{file}"
        );
    }
    assert_eq!(
        read("Datum;Betrag;Buchungstext\n4.3.2027;-5.000;Rücküberweisung K7QM").unwrap(),
        ["2027-03-04 -500000 : Rücküberweisung K7QM (return)"]
    );
    assert_eq!(read("Data;Importo;Causale\n4.3.2027;5,00;Saldo").unwrap(), ["2027-03-04 500 : Saldo"]);
}

#[test]
fn a_statement_that_is_not_ours_or_cannot_be_read_is_refused_with_its_cause() {
    let one = entry("5.00", "CRDT", "");
    let whole = camt(IBAN, &one);
    for (file, cause) in [
        (camt("DE89370400440532013000", &one), "account DE89370400440532013000"),
        (whole.replace("EUR", "CHF"), "“CHF”"),
        (whole[..whole.len() - 20].to_owned(), "CAMT.053"),
        (whole.replace("BkToCstmrStmt", "BkToCstmrAcctRpt"), "CAMT.053"),
        ("<a>".repeat(100_000), "CAMT.053"),
        (whole.replace("5.00", "5.001"), "not an amount"),
        ("Account;DE89370400440532013000\nDate;Amount;Name\n2027-03-04;5;Ada".into(), "account DE89"),
        ("Date;Amount;Name;Own account\n2027-03-04;5;Ada;DE89370400440532013000".into(), "line 2"),
        ("Date,Amount,Payment currency,Payer\n2027-03-04,5,GBP,Ada".into(), "“GBP”"),
        ("Date;Amount (USD);Name\n2027-03-04;5;Ada".into(), "“USD”"),
        ("Date;Amount;Name;Currency\n2027-03-04;5;Ada;GBP".into(), "“GBP”"),
        ("Date;Amount;Name\n2027-03-04;5;Ada\n31.02.2027;5;Bo".into(), "line 3: not a date"),
        ("Date;Amount;Name\n2027-03-04;five;Ada".into(), "line 2: not an amount"),
        ("Date;Amount;Name\n2027-03-04;;Ada".into(), "line 2: not an amount"),
        ("Guest;Arrival\nAda;2027-03-04".into(), "headings"),
        (format!("Date;Amount;Name\n{}", "2027-03-04;5;Ada\n".repeat(BANK_LINES_MAX + 1)), "10000"),
        (String::new(), "empty"),
    ] {
        let error = read(&file).unwrap_err();
        assert!(error.contains(cause), "{error}: {file:.200}");
    }
}
