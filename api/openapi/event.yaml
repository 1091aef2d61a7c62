paths:
  /v1/orgs/{org_id}/events:
    get:
      operationId: events.list
      summary: List an org's events, oldest first
      parameters:
        - $ref: "#/components/parameters/AfterEventId"
        - $ref: "#/components/parameters/EventLimit"
      responses:
        "200": { $ref: "#/components/responses/OrgEventPage" }
  /v1/orgs/{org_id}/events/stream:
    get:
      operationId: events.stream
      summary: Stream an org's events, as server-sent events or NDJSON
      parameters:
        - $ref: "#/components/parameters/AfterEventId"
      responses:
        "200": { $ref: "#/components/responses/EventStream" }
  /v1/cluster/events:
    get:
      operationId: cluster.events.list
      summary: List all events, oldest first
      parameters:
        - $ref: "#/components/parameters/AfterEventId"
        - $ref: "#/components/parameters/EventLimit"
      responses:
        "200": { $ref: "#/components/responses/EventPage" }
  /v1/cluster/events/stream:
    get:
      operationId: cluster.events.stream
      summary: Stream all events, as server-sent events or NDJSON
      parameters:
        - $ref: "#/components/parameters/AfterEventId"
      responses:
        "200": { $ref: "#/components/responses/EventStream" }
components:
  parameters:
    AfterEventId:
      name: after_event_id
      in: query
      description: Return only events after this event id.
      schema: { type: integer, minimum: 0 }
    EventLimit:
      name: limit
      in: query
      schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }
  responses:
    EventPage:
      description: A page of events; continue with next_after_event_id
      content:
        application/json:
          schema:
            type: object
            required: [items, next_after_event_id]
            properties:
              items: { type: array, items: { $ref: "#/components/schemas/Event" } }
              next_after_event_id: { type: integer }
    OrgEventPage:
      description: A page of events; continue with next_after_event_id
      content:
        application/json:
          schema:
            type: object
            required: [items, next_after_event_id]
            properties:
              items: { type: array, items: { $ref: "#/components/schemas/Event" } }
              next_after_event_id: { type: integer }
              cut_short: { type: boolean, description: "The page is short because many events were outside the caller's grants; more may follow." }
    EventStream:
      description: Objects with the fields type and ts. The type is event, head (sent every 10 s) or end.
      content:
        text/event-stream:
          schema: { type: string }
        application/x-ndjson:
          schema: { type: string }
