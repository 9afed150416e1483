apiVersion: 1
providers:
  - name: Rialto
    options:
      path: /monitoring
