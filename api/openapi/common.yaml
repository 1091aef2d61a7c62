# Components that every fragment can refer to. The server completes each operation from its endpoint: it adds the path and
# query parameters that the fragment does not describe, Idempotency-Key, If-Match, security, and the problem response.
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: "An opaque token: vt_pat_ or vt_at_ followed by 43 characters."
    session:
      type: apiKey
      in: cookie
      name: __Host-vt_session
      description: A console session; unsafe methods also need X-CSRF-Token and a same-origin Origin.
  schemas:
    Id:
      type: string
      pattern: "^[a-z]+_[0-9a-hjkmnp-tv-z]{26}$"
    Time:
      type: string
      format: date-time
    Problem:
      type: object
      description: An error in RFC 9457 format. Clients should act on code, which is stable.
      required: [type, title, status, detail, instance, code, request_id, retryable, details]
      properties:
        type: { type: string, pattern: "^urn:vt:error:[a-z0-9_]+$" }
        title: { type: string }
        status: { type: integer, minimum: 400, maximum: 599 }
        detail: { type: string }
        instance: { type: string }
        code: { type: string, pattern: "^[a-z0-9_]+$" }
        request_id: { type: string }
        retryable: { type: boolean }
        retry_after_seconds: { type: integer, minimum: 0 }
        hint: { type: string }
        details: { type: object, additionalProperties: true }
    Change:
      type: object
      required: [op, kind, id, name, summary, destructive]
      properties:
        op: { enum: [create, update, delete, same] }
        kind: { type: string }
        id: { type: [string, "null"] }
        name: { type: string }
        summary: { type: string }
        destructive: { type: boolean }
    Receipt:
      type: object
      description: The record of what a mutation changed.
      required: [operation, status, request_id, event_id, at, ids, changes, wait]
      properties:
        operation: { type: string }
        status: { enum: [applied, unchanged, replayed] }
        request_id: { type: string }
        event_id: { type: [integer, "null"], description: "The id of the last event appended; null if nothing changed." }
        at: { $ref: "#/components/schemas/Time" }
        ids:
          type: object
          description: The ids of the affected resources by type, parents first.
          additionalProperties: { type: string }
        changes:
          type: array
          items: { $ref: "#/components/schemas/Change" }
        wait:
          type: [object, "null"]
          required: [kind, id]
          properties:
            kind: { type: string }
            id: { type: string }
    NextCursor:
      type: [string, "null"]
    NoResource:
      type: object
      description: The response to a deletion.
      required: [resource, receipt]
      properties:
        resource: { type: "null" }
        receipt: { $ref: "#/components/schemas/Receipt" }
    Event:
      type: object
      description: An event of the log, with its envelope.
      required: [event_id, occurred_at, aggregate_type, aggregate_id, aggregate_seq, event_type, event_version,
        actor_type, actor_id, request_id, batch_id, batch_index, payload, chain_hash]
      properties:
        event_id: { type: integer }
        occurred_at: { $ref: "#/components/schemas/Time" }
        aggregate_type: { type: string }
        aggregate_id: { type: string }
        aggregate_seq: { type: integer, minimum: 1 }
        event_type: { type: string }
        event_version: { type: integer, minimum: 1 }
        actor_type: { enum: [user, service_principal, node, edge, system] }
        actor_id: { type: string }
        org_id: { type: string }
        project_id: { type: string }
        app_id: { type: string }
        env_id: { type: string }
        site_id: { type: string }
        request_id: { type: string }
        batch_id: { type: string }
        batch_index: { type: integer, minimum: 0 }
        idempotency_key: { type: string }
        correlation_id: { type: string }
        causation_id: { type: integer }
        traceparent: { type: string }
        payload: { type: object, additionalProperties: true }
        chain_hash: { type: string }
