# Generated from DomainFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-domains:
    get:
      operationId: site_domains.list
      summary: "List the domains of an org's sites"
      responses:
        "200":
          description: One page of results
          content:
            application/json:
              schema:
                type: object
                properties:
                  items:
                    type: array
                    items: { $ref: "#/components/schemas/SiteDomain" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orgs/{org_id}/site-envs/{site_env_id}/domains:
    post:
      operationId: site_domains.create
      summary: "Add a domain to an environment, even before DNS leads to its host"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                hostname: { type: string, maxLength: 253 }
                primary: { type: boolean, description: Make it the primary domain as soon as DNS is correct and it has its certificate. }
                disable_tls: { type: boolean, description: "Serve it over HTTP only, without a certificate." }
              required: [hostname]
      responses:
        "200": { $ref: "#/components/responses/SiteDomainMutation" }
        "202": { $ref: "#/components/responses/SiteDomainMutation" }
  /v1/orgs/{org_id}/site-domains/{site_domain_id}:
    get:
      operationId: site_domains.get
      summary: Get a site domain
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteDomain" }
    delete:
      operationId: site_domains.delete
      summary: Remove a domain and its certificate
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-domains/{site_domain_id}/check:
    post:
      operationId: site_domains.check
      summary: Check the DNS of a domain and obtain its certificate
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-domains/{site_domain_id}/primary:
    post:
      operationId: site_domains.make_primary
      summary: "Make a domain the primary one, and rewrite the URLs in the database"
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
components:
  responses:
    SiteDomainMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/SiteDomain" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    SiteDnsRecord:
      type: object
      properties:
        type: { type: string }
        name: { type: string }
        value: { type: string }
      required: [type, name, value]
    SiteCertificate:
      type: object
      properties:
        issuer: { type: string }
        expires_at: { $ref: "#/components/schemas/Time" }
        issued_at: { $ref: "#/components/schemas/Time" }
      required: [issuer, expires_at]
    SiteDomainStatus:
      type: object
      properties:
        dns: { enum: [unknown, wrong, correct], description: "Whether every address of the hostname leads to the site's host." }
        tls: { enum: [pending, active, failed, disabled] }
        problem: { type: string, description: "Why DNS is wrong, why there is no certificate, or that the certificate expires soon." }
        records:
          type: array
          items: { $ref: "#/components/schemas/SiteDnsRecord" }
          description: The DNS records that lead to the host.
        certificate: { $ref: "#/components/schemas/SiteCertificate" }
      required: [dns, tls, records]
    SiteDomain:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        hostname: { type: string }
        site_env_id: { $ref: "#/components/schemas/Id" }
        primary_requested: { type: boolean, description: Whether it becomes the primary domain as soon as it is ready. }
        status: { $ref: "#/components/schemas/SiteDomainStatus" }
      required: [id, resource_version, created_at, updated_at, hostname, site_env_id, primary_requested, status, org_id]
