# Add the hooks to the variables that load them, unless they are there.

case "$PYTHONPATH:" in
    "$postroom_watch/python:"*) ;;
    *) export PYTHONPATH="$postroom_watch/python${PYTHONPATH:+:$PYTHONPATH}" ;;
esac

case "$NODE_OPTIONS" in
    *"$postroom_watch/node/preload.cjs"*) ;;
    *) export NODE_OPTIONS="${NODE_OPTIONS:+$NODE_OPTIONS }--require \"$postroom_watch/node/preload.cjs\"" ;;
esac
