# Usage: postroom-coverage-vitest COMMAND...
# Run a command while Vitest has a coverage provider. One that had to be installed is removed afterwards.
set -e
eval "$POSTROOM_DYLD"

has() { node -e "require.resolve('@vitest/coverage-$1/package.json')" 2>/dev/null; }

if ! has v8 && ! has istanbul; then
    # A folder of its own leaves the project's packages as they are, whichever manager has installed them.
    version=$(node -p "require('vitest/package.json').version")
    modules=$(node -p "require.resolve('vitest/package.json').split('/node_modules/')[0]")/node_modules
    trap 'rm -rf "$modules/.postroom" "$modules/@vitest/coverage-v8"' EXIT
    mkdir -p "$modules/.postroom" "$modules/@vitest"
    npm install --prefix "$modules/.postroom" --legacy-peer-deps --ignore-scripts --prefer-offline --no-audit \
        --no-fund "@vitest/coverage-v8@$version"
    ln -s ../.postroom/node_modules/@vitest/coverage-v8 "$modules/@vitest/coverage-v8"
fi
"$@"
