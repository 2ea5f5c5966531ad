desk-channels = Channels
desk-channels-inbox = Inbox
desk-channels-feeds = Calendar feeds
desk-channels-manager = Channel manager
