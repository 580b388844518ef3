site_name: Runbooks
theme:
  name: material
  font: false
  palette:
    scheme: default
extra_javascript:
  - https://HOST/embed.js
