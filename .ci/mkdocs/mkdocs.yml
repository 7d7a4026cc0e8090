# The documentation site, which .ci/site builds. hooks.py derives the navigation from docs/README.md.
site_name: Sunder
site_description: Fault injection for Apache Kafka
site_url: !ENV SUNDER_SITE_URL
repo_url: !ENV SUNDER_URL
edit_uri: ""
docs_dir: ../../docs
site_dir: ../../target/site/html
use_directory_urls: false # so that the pages also work as files
# Links to these files lead to the repository, which shows them better than a download would.
exclude_docs: |
  /ci/
  /examples/
  /findings/tests/
hooks: [hooks.py]

strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  custom_dir: theme
  font: false
  features: [navigation.tabs, navigation.sections, navigation.footer, search.highlight, content.code.copy]
extra_css: [site.css]

markdown_extensions:
  # These make Python-Markdown read code blocks, lists and headings as GitHub does.
  - pymdownx.highlight
  - pymdownx.superfences
  - mdx_truly_sane_lists
  - mdx_breakless_lists
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
