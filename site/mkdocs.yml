# Run site/build. The navigation comes from docs/README.md; see hooks.py.
site_name: Kelp
site_description: A distributed object store and file system with an S3 API
docs_dir: ../docs
site_dir: ../target/site
use_directory_urls: false
hooks: [hooks.py]
watch: [../README.md]

theme:
  name: material
  font: false
  features: [navigation.tabs, navigation.sections, navigation.top, search.highlight, search.suggest, content.code.copy]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: teal
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: teal
      toggle: {icon: material/weather-sunny, name: Switch to light mode}

plugins:
  - search:
      # Keeps dotted command names searchable by their parts.
      separator: '[\s\-.,:=/`()"]+'

markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - {name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format ""}
  - toc:
      permalink: true
      toc_depth: 3
      # The same anchors as on code hosting sites.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
