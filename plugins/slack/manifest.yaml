display_information:
  name: Parley
  description: Digital twins that negotiate for the people they represent
features:
  bot_user:
    display_name: parley
  app_home:
    home_tab_enabled: false
    messages_tab_enabled: true
    messages_tab_read_only_enabled: false
oauth_config:
  scopes:
    bot:
      - channels:history # to hear !link in a public channel that it was invited to, and refuse
      - channels:read # to see that a channel is public
      - chat:write
      - files:read # what people send their twins
      - files:write # calendar files and exports
      - groups:history # private channels that it was invited to
      - groups:read
      - im:history
      - im:write # to start the direct chat of somebody who clicks Join
      - users:read # names, and who is a bot
settings:
  socket_mode_enabled: true
  token_rotation_enabled: false
  org_deploy_enabled: false
  interactivity:
    is_enabled: true
  event_subscriptions:
    bot_events:
      - app_home_opened
      - member_left_channel
      - message.channels
      - message.groups
      - message.im
