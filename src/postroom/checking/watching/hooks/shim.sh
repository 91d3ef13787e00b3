# Sourced by each program in bin/, after request.sh. It starts the real $program with the hooks.
# A command such as `PYTHONPATH=src pytest` has dropped them from the variables, and Go and Cargo have no such variable.

eval "$POSTROOM_DYLD" # macOS has removed DYLD_* at the start of this shell
shims=$postroom_watch/bin
case ":$PATH:" in
    *:"$shims":?*) ;;
    *:"$shims":) # nothing before it on the PATH has started the program, unless the caller has kept this file's path
        if [ "$POSTROOM_SHIM" = $$ ]; then
            echo "$program: not found" >&2
            exit 127
        fi
        export POSTROOM_SHIM=$$
        ;;
    *) exec "$program" "$@" ;;
esac

# With the shims last, a version manager such as pyenv does not take this one for the system's program, and loop.
others=":$PATH:"
while [ "${others#*:"$shims":}" != "$others" ]; do
    others="${others%%:"$shims":*}:${others#*:"$shims":}"
done
others=${others#:}
others=${others%:}
PATH=$others:$shims

if [ "$1" = test ] && [ -f "$postroom_watch/$program.sh" ]; then
    shift
    . "$postroom_watch/printed.sh"
    . "$postroom_watch/$program.sh"
fi
. "$postroom_watch/variables.sh"
exec "$program" "$@"
