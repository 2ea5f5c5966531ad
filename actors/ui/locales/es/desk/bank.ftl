desk-bank-statement = Extracto bancario
desk-bank-hint = Suba un extracto de su cuenta en CAMT.053 o CSV, con { $lines_max } líneas como máximo. Las transferencias con el concepto y el importe correctos se registran al instante, y los huéspedes reciben su recibo. Usted decide sobre las demás. Los extractos pueden solaparse: nada se registra dos veces.
desk-bank-no-iban = El hotel necesita primero un IBAN. La dirección lo introduce en los ajustes de las facturas.
desk-bank-upload = Subir y registrar
desk-bank-recorded = { $count ->
    [0] No se ha registrado ninguna transferencia nueva.
    [one] Se ha registrado una transferencia.
   *[other] Se han registrado { $count } transferencias.
}
desk-bank-undone = El pago se ha anulado, y su importe vuelve a estar pendiente.
desk-bank-left = { $count ->
    [0] No queda ninguna propuesta por revisar.
    [one] Queda una propuesta por revisar.
   *[other] Quedan { $count } propuestas por revisar.
}
desk-bank-open = Por revisar
desk-bank-unmatched = Sin coincidencia
desk-bank-settled = Resueltas
desk-bank-debits = Otros pagos salientes, que se ignoran: { $count }
desk-bank-is-recorded = Registrada
desk-bank-is-undone = Anulada, o devuelta por el banco
desk-bank-is-returned = Parece que este pago se ha devuelto:
desk-bank-is-duplicate = Puede que ya esté introducida:
desk-bank-if-new = Si aún hay que registrarla:
desk-bank-by-number = El número coincide
desk-bank-by-similar-number = El número de reserva es parecido
desk-bank-by-name = El nombre coincide
desk-bank-by-amount = Solo coincide el importe
desk-bank-short = { $amount } de menos
desk-bank-excess = { $amount } de más
desk-bank-record = Registrar la línea { $line }
desk-bank-undo = Anular el pago de la línea { $line }
desk-bank-assign = Asignar una línea
desk-bank-numbers = Números de reserva o de factura
desk-bank-not-assigned = La línea { $line } no se ha asignado. Debe ser una transferencia recibida sin registrar, y el número, el de una reserva o una factura pendiente.
desk-bank-without-match = Líneas sin coincidencia: { $count }.
