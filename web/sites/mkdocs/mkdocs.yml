site_name: Raft example
site_url: !ENV [SITE_URL, https://example.org/]
theme:
  name: material
  font: false
  features: [navigation.instant]
extra_javascript: [raft/embed.js]
markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - name: raft
          class: raft
          format: !!python/name:pymdownx.superfences.fence_code_format
