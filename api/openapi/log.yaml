paths:
  /v1/orgs/{org_id}/envs/{env_id}/logs:
    get:
      operationId: logs.list
      summary: List log records, by default the newest
      responses:
        "200":
          description: A page of records; a record of type partial names each node that did not answer
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/LogRecord" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/orgs/{org_id}/envs/{env_id}/logs/stream:
    get:
      operationId: logs.stream
      summary: Stream log records as SSE or NDJSON
      responses:
        "200":
          description: A stream of records
          content:
            text/event-stream: { schema: { type: string } }
            application/x-ndjson: { schema: { type: string } }
components:
  schemas:
    LogRecord:
      type: object
      required: [type]
      properties:
        v: { type: integer, description: "The version of the record format." }
        type: { enum: [log, gap, partial] }
        ts: { type: string, format: date-time, description: "When the node received it." }
        seq: { type: integer, description: "Counts from 1 in each boot, so that lost records can be detected." }
        org_id: { type: string }
        app_id: { type: string }
        env_id: { type: string }
        process_type: { type: string }
        instance_id: { type: string }
        boot_id: { type: string }
        release_id: { type: string }
        node_id: { type: string }
        ended: { type: boolean, description: "In a partial record: the node is answering again." }
        stream: { enum: [stdout, stderr, system] }
        line: { type: string }
        truncated: { type: boolean }
        partial: { type: boolean, description: "In a task's output: no line feed followed the line." }
        encoding: { enum: [base64], description: "The line was not UTF-8." }
        count: { type: integer, description: "In a gap record: the number of missing records." }
        from_seq: { type: integer }
        to_seq: { type: integer }
        reason: { type: string }
