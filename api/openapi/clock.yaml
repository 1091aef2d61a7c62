# Generated from ClockFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/cluster/clock/confirm:
    post:
      operationId: clock.confirm
      summary: "Confirm the leader's time, which resumes held deletions or sets the log's time back"
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses: {  }
  schemas: {  }
