# Sourced before the project's command, after request.sh. It makes every runner that starts load its hook.

# A shim for a program that is not installed would make `command -v` find it.
for postroom_shim in "$postroom_watch"/bin/*; do
    command -v "${postroom_shim##*/}" >/dev/null || rm "$postroom_shim"
done

# The sh of macOS is Bash. If the command sets DYLD_* itself, the shims must get those values in POSTROOM_DYLD.
postroom_dyld() { unset POSTROOM_DYLD; export -p | grep '^export DYLD_'; }
case "${BASH_EXECUTION_STRING#*start.sh}" in *DYLD_*)
    for postroom_shim in $(ls "$postroom_watch/bin"); do
        eval "$postroom_shim"'() { POSTROOM_DYLD=$(postroom_dyld) command '"$postroom_shim"' "$@"; }'
    done
esac

. "$postroom_watch/variables.sh"
export PATH="$postroom_watch/bin:$PATH"

# A replayed result shows no test, and a stored one may be false. Nx's daemon would outlive the hooks.
export TURBO_FORCE=true NX_SKIP_NX_CACHE=true NX_DAEMON=false MOON_CACHE=off WIREIT_CACHE=none
