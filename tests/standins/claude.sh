#!/bin/sh
# A stand-in for Claude Code: it can have a plugin, it waits at its prompt, and without a terminal it fixes what it reads.
test "$1" = --version && exit
case "$2" in
  marketplace) mkdir -p ~/.claude ;;
  install) echo '{"enabledPlugins": {"postroom@postroom": true}}' > ~/.claude/settings.json ;;
  uninstall) rm ~/.claude/settings.json ;;
  --mcp-config) cat > cart; echo '{"type": "result", "result": "An empty cart shows a message now.", "is_error": false, "session_id": "1"}' ;;
  *) mkfifo ~/fifo; exec python -S ~/agent/claude ~/log ~/fifo ;;
esac
