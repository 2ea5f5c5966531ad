desk-open-balances-hint = Estas reservas han terminado. Registre su pago, envíe un enlace o condone el importe. Si alguna tiene tarjeta virtual de un portal, cobre a esa tarjeta y no al huésped.
desk-business-day-ended = El día hotelero del { $closed } se cerró automáticamente a las { $day_end }.
desk-csv = CSV
desk-report-books = Contabilidad
desk-report-cash = Libro de caja
desk-chart-legend = discontinua: año anterior
desk-list-truncated = Se muestran los { $count } primeros elementos.
desk-last-month = Mes pasado
desk-last-year-value = Año anterior: { $value }
desk-next-30-days = Próximos 30 días
desk-night-audit = Cierre del día
desk-without-room-hint = Ninguna habitación está libre todas las noches de estas estancias. Muévalas en el planning.
desk-audit-clear = No hay nada por decidir.
desk-occupancy = Ocupación
desk-open-balances = Saldos pendientes
desk-overbooked-nights = Noches con overbooking
desk-owed-to-guests = A favor de huéspedes
desk-owed-to-guests-hint = Reembolse estos importes o registre que los ha abonado.
desk-pdf = PDF
desk-revenue-hint = Los ingresos son sin impuestos y tras descuentos, y los de alojamiento no incluyen comidas. El ADR excluye las habitaciones sin precio. Los días abiertos tienen barras claras y cuentan según lo reservado. Un cambio tardío de una estancia corrige las habitaciones, los huéspedes y los ingresos de alojamiento de sus noches. Las demás correcciones cuentan el día en que se hacen.
desk-revpar = RevPAR
desk-room-revenue = Ingresos alojamiento
desk-room-shortage = { $room_type }: { $rooms } de menos
desk-see-report = Ver su informe
desk-this-month = Este mes
desk-this-year = Este año
desk-report-charts = Gráficos
desk-chart-description = { $title }: estas cifras están en la última tabla
desk-overbooked-hint = Dé un upgrade a un huésped a una habitación libre de otro tipo, o búsquele otro hotel y cancele.
desk-without-room = Sin habitación
desk-adr = ADR
desk-cancelled-at-portal = Canceladas en el portal
desk-cancelled-at-portal-hint = Estos huéspedes ya han hecho el check-in, así que sus estancias se mantienen. Consulte al portal y acuerde con ellos quién paga.
desk-messages-waiting = { $count ->
    [one] Una reserva de un portal requiere
   *[other] { $count } reservas de portales requieren
} su decisión.
desk-open-inbox = Abrir el buzón
