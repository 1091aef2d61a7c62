paths:
  /v1/orgs/{org_id}/envs/{env_id}/logs:
    get:
      operationId: logs.list
      summary: Log records, the newest by default
      responses:
        "200":
          description: A page; a node that did not answer is named by a record of type partial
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
      summary: Log records as they come, as SSE or NDJSON
      responses:
        "200":
          description: A stream
          content:
            text/event-stream: { schema: { type: string } }
            application/x-ndjson: { schema: { type: string } }
components:
  schemas:
    LogRecord:
      type: object
      required: [type]
      properties:
        v: { type: integer, description: "Of the record's form." }
        type: { enum: [log, gap, partial] }
        ts: { type: string, format: date-time, description: "When the node received it." }
        seq: { type: integer, description: "Per boot from 1, so that loss shows." }
        org_id: { type: string }
        app_id: { type: string }
        env_id: { type: string }
        process_type: { type: string }
        instance_id: { type: string }
        boot_id: { type: string }
        release_id: { type: string }
        node_id: { type: string }
        ended: { type: boolean, description: "Of partial: the node answers again." }
        stream: { enum: [stdout, stderr, system] }
        line: { type: string }
        truncated: { type: boolean }
        partial: { type: boolean, description: "Of a task: no line feed followed the line." }
        encoding: { enum: [base64], description: "The line was not UTF-8." }
        count: { type: integer, description: "Of a gap: how many records are missing." }
        from_seq: { type: integer }
        to_seq: { type: integer }
        reason: { type: string }
