desk-bank-statement = Extrato bancário
desk-bank-hint = Carregue um extrato da sua conta em CAMT.053 ou CSV, com { $lines_max } linhas no máximo. As transferências com a referência e o montante certos são registadas de imediato, e os hóspedes recebem o recibo. As restantes ficam à sua decisão. Os extratos podem sobrepor-se: nada é registado duas vezes.
desk-bank-no-iban = O hotel precisa primeiro de um IBAN. A direção introduz o IBAN nas definições das faturas.
desk-bank-upload = Carregar e registar
desk-bank-recorded = { $count ->
    [0] Não foi registada nenhuma transferência nova.
    [one] Foi registada uma transferência.
   *[other] Foram registadas { $count } transferências.
}
desk-bank-undone = O pagamento foi anulado, e o montante volta a estar em dívida.
desk-bank-left = { $count ->
    [0] Não há mais propostas a verificar.
    [one] Falta verificar uma proposta.
   *[other] Falta verificar { $count } propostas.
}
desk-bank-open = A verificar
desk-bank-unmatched = Sem correspondência
desk-bank-settled = Concluídas
desk-bank-debits = Outros pagamentos efetuados, que são ignorados: { $count }
desk-bank-is-recorded = Registada
desk-bank-is-undone = Anulada, ou devolvida pelo banco
desk-bank-is-returned = Este pagamento parece ter sido devolvido:
desk-bank-is-duplicate = Pode já ter sido introduzida:
desk-bank-if-new = Se ainda estiver por registar:
desk-bank-by-number = O número corresponde
desk-bank-by-similar-number = O número da reserva é parecido
desk-bank-by-name = O nome corresponde
desk-bank-by-amount = Só o montante corresponde
desk-bank-short = { $amount } a menos
desk-bank-excess = { $amount } a mais
desk-bank-record = Registar a linha { $line }
desk-bank-undo = Anular o pagamento da linha { $line }
desk-bank-assign = Atribuir uma linha
desk-bank-numbers = Números de reserva ou de fatura
desk-bank-not-assigned = A linha { $line } não foi atribuída. Tem de ser uma transferência recebida por registar, e o número o de uma reserva ou de uma fatura em aberto.
desk-bank-without-match = Linhas sem correspondência: { $count }.
