# Sourced before the project's command, after request.sh. It makes every runner that starts load its hook.

# A shim for a program that is not installed would make `command -v` find it.
for postroom_shim in "$postroom_watch"/bin/*; do
    command -v "${postroom_shim##*/}" >/dev/null || rm "$postroom_shim"
done

. "$postroom_watch/variables.sh"
export PATH="$postroom_watch/bin:$PATH"

# A replayed result shows no test, and a stored one may be false. Nx's daemon would outlive the hooks.
export TURBO_FORCE=true NX_SKIP_NX_CACHE=true NX_DAEMON=false MOON_CACHE=off WIREIT_CACHE=none
