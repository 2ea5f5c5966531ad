desk-clock-shows = O relógio do servidor indica { $time }. Nada pode ser reservado nem alterado até isto ser confirmado.
desk-clock-check = Confirme apenas se a data e a hora estiverem certas: os dias passados podem então ser fechados definitivamente e os valores vencidos cobrados nos cartões. Se estiverem erradas, mande acertar o relógio do servidor.
desk-clock-confirm = Sim, confirmo: { $time }
desk-clock-ask-manager = Um gerente pode confirmá-lo nesta página.
desk-clock-changed = O relógio já indica outra hora. Verifique novamente.
desk-clock-confirmed = O relógio foi confirmado. Pode continuar.
