# Usage: postroom-coverage-py OUTPUT COMMAND...
# Run a command, and write what the hooks have measured in its Python processes to OUTPUT, as LCOV.
eval "$POSTROOM_DYLD"
output=$1
shift
"$@"
status=$?
cat "$(dirname "$0")"/coverage/*.lcov >"$output"
exit $status
