desk-clock-shows = El reloj del servidor marca: { $time }. No se puede reservar ni cambiar nada hasta confirmarlo.
desk-clock-check = Confirme solo si la fecha y la hora son correctas: los días pasados podrán cerrarse definitivamente y podrán cobrarse los pagos vencidos a las tarjetas. Si no lo son, pida que ajusten el reloj del servidor.
desk-clock-confirm = Confirmar: { $time }
desk-clock-ask-manager = Dirección puede confirmarlo en esta página.
desk-clock-changed = El reloj ya marca otra hora. Vuelva a comprobarlo.
desk-clock-confirmed = La hora está confirmada. Puede continuar.
