# Copy to .github/workflows/vt.yml. docs/guides/ci.md lists the variables; none of them is a secret.
name: vt

on:
  push:
    branches: [main]
  pull_request:
    types: [opened, reopened, synchronize, closed]

permissions:
  contents: read
  id-token: write

concurrency: vt-${{ github.event.number || github.ref }}

jobs:
  vt:
    # Pull requests from forks get no ID token.
    if: github.event_name == 'push' || github.event.pull_request.head.repo.id == github.event.repository.id
    runs-on: ubuntu-latest
    env:
      VT_SERVER: ${{ vars.VT_SERVER }}
      VT_CLIENT_ID: ${{ github.event_name == 'push' && vars.VT_DEPLOYS_CLIENT_ID || vars.VT_PREVIEWS_CLIENT_ID }}
      PREVIEW: pr-${{ github.event.number }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - id: install
        env:
          CLIENT_URL: ${{ vars.VT_CLIENT_URL }}
          CLIENT_SHA256: ${{ vars.VT_CLIENT_SHA256 }}
          CA: ${{ vars.VT_CA }}
        run: |
          cd "$RUNNER_TEMP"
          curl -fsSL --retry 3 -o vt.tar.gz "$CLIENT_URL"
          echo "$CLIENT_SHA256  vt.tar.gz" | sha256sum --check
          tar -xzf vt.tar.gz --one-top-level=vt --strip-components=1
          echo "$PWD/vt/bin" >> "$GITHUB_PATH"
          if [ -n "$CA" ]; then
            echo "$CA" > vt-ca.pem
            echo "VT_CA_FILE=$PWD/vt-ca.pem" >> "$GITHUB_ENV"
          fi
      - id: preview
        if: github.event_name == 'pull_request' && github.event.action != 'closed'
        run: |
          vt preview up "$PREVIEW" --sequence "$GITHUB_RUN_NUMBER" --commit "$GITHUB_SHA" --wait
          echo "Preview: $(vt preview describe "$PREVIEW" --json | jq -r .item.url)" >> "$GITHUB_STEP_SUMMARY"
      - id: stop-preview
        if: github.event.action == 'closed'
        run: vt preview down "$PREVIEW" --wait
      - id: deploy
        if: github.event_name == 'push'
        run: vt deploy --env prod --yes --wait
