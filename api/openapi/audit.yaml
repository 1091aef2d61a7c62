paths:
  /v1/orgs/{org_id}/audit:
    get:
      operationId: audit.list
      summary: List an org's audit log
      responses:
        "200": { $ref: "#/components/responses/AuditPage" }
  /v1/audit:
    get:
      operationId: cluster.audit.list
      summary: List the cluster's audit log
      responses:
        "200": { $ref: "#/components/responses/AuditPage" }
  /v1/orgs/{org_id}/audit/export:
    get:
      operationId: audit.export
      summary: Export an org's audit log with its hash chain, as server-sent events or NDJSON; the export is itself audited
      parameters:
        - $ref: "#/components/parameters/AfterEventId"
        - $ref: "#/components/parameters/UntilEventId"
      responses:
        "200": { $ref: "#/components/responses/AuditExport" }
  /v1/audit/export:
    get:
      operationId: cluster.audit.export
      summary: Export the cluster's audit log with its hash chain, as server-sent events or NDJSON; the export is itself audited
      parameters:
        - $ref: "#/components/parameters/AfterEventId"
        - $ref: "#/components/parameters/UntilEventId"
      responses:
        "200": { $ref: "#/components/responses/AuditExport" }
  /v1/audit/key:
    get:
      operationId: audit.key
      summary: Get the public key that verifies audit exports
      responses:
        "200":
          description: The Ed25519 key, as X.509 SubjectPublicKeyInfo in base64
          content:
            application/json:
              schema:
                type: object
                required: [public_key]
                properties:
                  public_key: { type: string }
components:
  parameters:
    UntilEventId:
      name: until_event_id
      in: query
      description: Export only events up to this event id. Defaults to the head of the log.
      schema: { type: integer, minimum: 0 }
  responses:
    AuditExport:
      description: >
        Objects with the fields type and ts. A record has event (the envelope, including chain_hash) and previous_hash (the chain hash of the
        preceding event). chain_hash is the SHA-256 of previous_hash and the RFC 8785 form of the event without chain_hash. The last object
        is head, with event_id and its chain_hash; an export without it is incomplete. A record also has number and previous_audit_hash, which chain
        the records of this log. The head also has log, last_number, audit_hash, content_hash, public_key and signature, which covers every line.
      content:
        text/event-stream:
          schema: { type: string }
        application/x-ndjson:
          schema: { type: string }
    AuditPage:
      description: A page of audit records
      content:
        application/json:
          schema:
            type: object
            required: [items, next_cursor]
            properties:
              items: { type: array, items: { $ref: "#/components/schemas/AuditRecord" } }
              next_cursor: { $ref: "#/components/schemas/NextCursor" }
  schemas:
    AuditRecord:
      type: object
      required: [id, event_id, at, actor_type, actor_id, request_id, action, resource, decision, result, scopes, source_net]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        event_id: { type: integer }
        at: { $ref: "#/components/schemas/Time" }
        org_id: { type: string }
        actor_type: { type: string }
        actor_id: { type: string }
        request_id: { type: string }
        action: { type: string }
        resource: { type: string }
        decision: { enum: [allow, deny] }
        result: { type: string }
        scopes: { type: array, items: { type: string } }
        source_net: { type: string }
        user_agent: { type: string }
        suppressed_count: { type: integer }
