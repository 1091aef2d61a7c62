paths:
  /v1/hostname-reservations:
    get:
      operationId: hostname_reservations.list
      summary: List hostnames that have no routes and are reserved for their last org
      responses:
        "200":
          description: A page, by hostname
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/HostnameReservation" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/hostname-reservations/{hostname}:
    delete:
      operationId: hostname_reservations.lift
      summary: Lift a reservation so that any org can use the hostname
      responses:
        "200":
          description: The hostname is not reserved
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  schemas:
    HostnameReservation:
      type: object
      required: [id, hostname, org_id, freed_at, expires_at]
      properties:
        id: { type: string, description: The hostname. }
        hostname: { type: string }
        org_id: { $ref: "#/components/schemas/Id" }
        freed_at: { $ref: "#/components/schemas/Time" }
        expires_at: { $ref: "#/components/schemas/Time" }
