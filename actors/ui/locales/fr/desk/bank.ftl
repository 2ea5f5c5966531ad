desk-bank-statement = Relevé bancaire
desk-bank-hint = Importez un relevé de votre compte en CAMT.053 ou en CSV, de { $lines_max } lignes au plus. Les virements dont la référence et le montant sont justes sont enregistrés aussitôt, et les clients reçoivent leur reçu. Vous décidez des autres. Les relevés peuvent se chevaucher : rien n’est enregistré deux fois.
desk-bank-no-iban = L’hôtel doit d’abord avoir un IBAN. La direction le saisit dans les réglages des factures.
desk-bank-upload = Importer et enregistrer
desk-bank-recorded = { $count ->
    [0] Aucun nouveau virement n’a été enregistré.
    [one] Un virement a été enregistré.
   *[other] { $count } virements ont été enregistrés.
}
desk-bank-undone = Le paiement a été annulé, et son montant est de nouveau dû.
desk-bank-left = { $count ->
    [0] Il ne reste aucune proposition à vérifier.
    [one] Il reste une proposition à vérifier.
   *[other] Il reste { $count } propositions à vérifier.
}
desk-bank-open = À vérifier
desk-bank-unmatched = Sans correspondance
desk-bank-settled = Traités
desk-bank-debits = Autres paiements sortants, qui sont ignorés : { $count }
desk-bank-is-recorded = Enregistré
desk-bank-is-undone = Annulé, ou retourné par la banque
desk-bank-is-returned = Ce paiement semble avoir été retourné :
desk-bank-is-duplicate = Il a peut-être déjà été saisi :
desk-bank-if-new = S’il reste à enregistrer :
desk-bank-by-number = Le numéro correspond
desk-bank-by-similar-number = Le numéro de réservation est proche
desk-bank-by-name = Le nom correspond
desk-bank-by-amount = Seul le montant correspond
desk-bank-short = { $amount } de moins
desk-bank-excess = { $amount } de trop
desk-bank-record = Enregistrer la ligne { $line }
desk-bank-undo = Annuler le paiement de la ligne { $line }
desk-bank-assign = Affecter une ligne
desk-bank-numbers = Numéros de réservation ou de facture
desk-bank-not-assigned = La ligne { $line } n’a pas été affectée. Il doit s’agir d’un virement reçu non enregistré, et du numéro d’une réservation ou d’une facture ouverte.
desk-bank-without-match = Lignes sans correspondance : { $count }.
