paths:
  /v1/orgs/{org_id}/envs/{env_id}/certificates:
    get:
      operationId: certificates.list
      summary: List the certificates of an environment's HTTP routes
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Certificate" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/orgs/{org_id}/envs/{env_id}/certificates/{hostname}:
    get:
      operationId: certificates.get
      summary: Get the certificate of a hostname
      responses:
        "200":
          description: The certificate, never its key
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Certificate" }
    put:
      operationId: certificates.upload
      summary: Serve your own certificate and stop automatic renewal
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [certificate, private_key]
              properties:
                certificate: { type: string, description: "PEM: the certificate and its intermediates, in any order." }
                private_key: { type: string, description: "PEM: an RSA or EC key without a passphrase." }
      responses:
        "200": { $ref: "#/components/responses/CertificateMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/certificates/{hostname}/renew:
    post:
      operationId: certificates.renew
      summary: Renew a managed certificate now, or retry a failed one
      responses:
        "200": { $ref: "#/components/responses/CertificateMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/certificates/{hostname}/manage:
    post:
      operationId: certificates.manage
      summary: Replace an uploaded certificate with a managed one
      responses:
        "200": { $ref: "#/components/responses/CertificateMutation" }
  /v1/wildcard-certificate:
    get:
      operationId: wildcard_certificate.get
      summary: Get the wildcard certificate of the app domain
      responses:
        "200":
          description: The app domain and the certificate; each is absent if the cluster has none
          content:
            application/json:
              schema:
                type: object
                properties:
                  app_domain: { type: string }
                  certificate: { $ref: "#/components/schemas/WildcardCertificate" }
    put:
      operationId: wildcard_certificate.upload
      summary: Serve your own wildcard certificate for the app domain
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [certificate, private_key]
              properties:
                certificate: { type: string, description: "PEM: the certificate and its intermediates, in any order." }
                private_key: { type: string, description: "PEM: an RSA or EC key without a passphrase." }
      responses:
        "200": { $ref: "#/components/responses/WildcardCertificateMutation" }
    delete:
      operationId: wildcard_certificate.delete
      summary: Delete the wildcard certificate, so that each hostname gets its own
      responses:
        "200":
          description: The cluster has no wildcard certificate
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/wildcard-certificate/manage:
    post:
      operationId: wildcard_certificate.manage
      summary: Order and renew the wildcard certificate automatically
      responses:
        "200": { $ref: "#/components/responses/WildcardCertificateMutation" }
  /v1/wildcard-certificate/renew:
    post:
      operationId: wildcard_certificate.renew
      summary: Renew the managed wildcard certificate now, or retry a failed order
      responses:
        "200": { $ref: "#/components/responses/WildcardCertificateMutation" }
  /v1/ca:
    get:
      operationId: certificates.ca
      summary: Get the cluster CA, which signs the certificates of local names
      responses:
        "200":
          description: The certificates to trust; two while the CA is rotated
          content:
            application/json:
              schema:
                type: object
                required: [certificates]
                properties:
                  certificates: { type: string, description: PEM. }
components:
  responses:
    CertificateMutation:
      description: The certificate and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Certificate" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
    WildcardCertificateMutation:
      description: The certificate and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/WildcardCertificate" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    Certificate:
      type: object
      required: [id, org_id, project_id, app_id, env_id, hostname, state, managed, dns, edges, edges_current, created_at, updated_at,
        resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        hostname: { type: string }
        state: { enum: [pending, valid, renewing, renewal_failed, failed, expired] }
        covered_by: { type: string, description: "The name of the cluster's wildcard certificate, if that is served and described here." }
        managed: { type: boolean, description: Whether it is renewed automatically. }
        source: { enum: [acme, cluster_ca, uploaded] }
        issuer: { type: string }
        serial: { type: string, description: Hexadecimal. }
        fingerprint: { type: string, description: "SHA-256 of the certificate, hexadecimal." }
        not_before: { $ref: "#/components/schemas/Time" }
        not_after: { $ref: "#/components/schemas/Time" }
        next_attempt_at: { $ref: "#/components/schemas/Time" }
        reason_code:
          enum: [validation_failed, rate_limited, ca_rejected, ca_unreachable, edge_not_ready, no_edge, acme_disabled, name_not_public, wildcard,
            server_name, upload_needed]
        detail: { type: string, description: The cause and what to do. }
        dns: { $ref: "#/components/schemas/CertificateDns" }
        edges: { type: integer, minimum: 0, description: Active edges that serve HTTP. }
        edges_current: { type: integer, minimum: 0, description: Edges that have acknowledged the current certificate. }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
    WildcardCertificate:
      type: object
      required: [id, hostname, state, managed, dns, edges, edges_current, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        hostname: { type: string }
        state: { enum: [pending, valid, renewing, renewal_failed, failed, expired] }
        managed: { type: boolean, description: Whether it is renewed automatically. }
        source: { enum: [acme, cluster_ca, uploaded] }
        issuer: { type: string }
        serial: { type: string, description: Hexadecimal. }
        fingerprint: { type: string, description: "SHA-256 of the certificate, hexadecimal." }
        not_before: { $ref: "#/components/schemas/Time" }
        not_after: { $ref: "#/components/schemas/Time" }
        next_attempt_at: { $ref: "#/components/schemas/Time" }
        reason_code:
          enum: [validation_failed, rate_limited, ca_rejected, ca_unreachable, edge_not_ready, no_edge, acme_disabled, name_not_public,
            server_name, upload_needed]
        detail: { type: string, description: The cause and what to do. }
        dns: { $ref: "#/components/schemas/CertificateDns" }
        edges: { type: integer, minimum: 0, description: Active edges that serve HTTP. }
        edges_current: { type: integer, minimum: 0, description: Edges that have acknowledged the current certificate. }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
    CertificateDns:
      type: object
      description: The records that the hostname needs, compared with those that the server found.
      required: [status, records]
      properties:
        status: { enum: [ok, missing, wrong, incomplete, unchecked] }
        detail: { type: string, description: The DNS changes that are needed. }
        records:
          type: array
          items:
            type: object
            required: [type, name, value, status]
            properties:
              type: { enum: [A, AAAA, NS] }
              name: { type: string }
              value: { type: string }
              status: { enum: [ok, missing, wrong, unchecked] }
