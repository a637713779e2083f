# Publishes the page and nothing else: what is in dist/ works from any folder of any host.
name: pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

# A later push waits for the one that is being published, and takes the place of one that waits.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  # Fails at once if Pages is off in the repository's settings, and not after all tests.
  configure:
    runs-on: ubuntu-latest
    outputs:
      url: ${{ steps.pages.outputs.base_url }}
    steps:
      - id: pages
        uses: actions/configure-pages@v6

  test:
    needs: configure
    uses: ./.github/workflows/test.yml

  publish:
    needs: [configure, test]
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: cargo xtask build --url "$SITE_URL"
        env:
          SITE_URL: ${{ needs.configure.outputs.url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
