# Publishes the page and nothing else: what is in dist/ works from any folder of any host.
name: pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# A later push waits for the one that is being published, and takes the place of one that waits.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  # Fails at once, and not after all tests, if Pages is off or publishes a branch.
  configure:
    permissions:
      pages: read
    runs-on: ubuntu-latest
    outputs:
      url: ${{ steps.pages.outputs.base_url }}
    steps:
      - id: pages
        uses: actions/configure-pages@v6
      - run: |
          if [ "$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .build_type)" != workflow ]; then
            echo "::error::In Settings > Pages, set the source to GitHub Actions."
            exit 1
          fi
        env:
          GH_TOKEN: ${{ github.token }}

  test:
    needs: configure
    uses: ./.github/workflows/test.yml

  build:
    needs: [configure, test]
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: cargo xtask build --url "$SITE_URL"
        env:
          SITE_URL: ${{ needs.configure.outputs.url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  # Only this job may publish, and it runs none of our dependencies.
  publish:
    needs: build
    permissions:
      pages: write
      id-token: write
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
