paths:
  /metrics:
    get:
      operationId: metrics.get
      summary: Get the server's metrics
      responses:
        "200":
          description: OpenMetrics text
          content:
            application/openmetrics-text:
              schema: { type: string }
