# Generated from SettingsFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-settings:
    get:
      operationId: site_settings.get
      summary: Get the site settings of an org
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteSettings" }
    patch:
      operationId: site_settings.update
      summary: Change the site settings of an org
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                preview_domain: { type: [string, "null"], maxLength: 200 }
                acme_email: { type: [string, "null"], maxLength: 254 }
                acme_directory: { type: [string, "null"], maxLength: 500 }
                acme_ca_pem: { type: [string, "null"] }
                dns01_provider: { type: [string, "null"], maxLength: 40, pattern: "^[a-z][a-z0-9-]*$" }
                dns01_credentials:
                  type: [object, "null"]
                  maxProperties: 16
                  propertyNames: { maxLength: 64, pattern: "^[a-z][a-z0-9_]*$" }
                  additionalProperties: { type: string, maxLength: 4096 }
                  description: "Write-only. The entries of the plugin's credentials file."
                backup_retention_days: { type: [integer, "null"], minimum: 1, maximum: 3650 }
                smtp_host: { type: [string, "null"], maxLength: 253, pattern: "^[A-Za-z0-9][A-Za-z0-9.:-]*$" }
                smtp_port: { type: [integer, "null"], minimum: 1, maximum: 65535 }
                smtp_username: { type: [string, "null"], minLength: 1, maxLength: 254 }
                smtp_password: { type: [string, "null"], minLength: 1, maxLength: 1024, description: Write-only. }
                wordpress_downloads_url: { type: [string, "null"], maxLength: 500 }
                wordpress_api_url: { type: [string, "null"], maxLength: 500 }
                wp_cli_url: { type: [string, "null"], maxLength: 500 }
                wp_cli_sha256: { type: [string, "null"], maxLength: 64, pattern: "^[0-9a-f]{64}$" }
                trusted_proxies:
                  type: [array, "null"]
                  maxItems: 500
                  items: { type: string, maxLength: 50 }
      responses:
        "200": { $ref: "#/components/responses/SiteSettingsMutation" }
        "202": { $ref: "#/components/responses/SiteSettingsMutation" }
components:
  responses:
    SiteSettingsMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/SiteSettings" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    SiteSettings:
      type: object
      properties:
        preview_domain: { type: string, description: "Environments get the hostname <id>.<preview_domain>." }
        acme_email: { type: string }
        acme_directory: { type: string, description: "The URL of the ACME directory. The default is Let's Encrypt." }
        acme_ca_pem: { type: string, description: "The CA certificates of a private ACME directory, as PEM." }
        dns01_provider: { type: string, description: "The name of a certbot DNS plugin, such as cloudflare." }
        backup_retention_days: { type: integer, minimum: 1, maximum: 3650, description: "The default is the cluster's sites.backups_days." }
        smtp_host: { type: string }
        smtp_port: { type: integer, minimum: 1, maximum: 65535 }
        smtp_username: { type: string }
        wordpress_downloads_url: { type: string, description: A mirror of downloads.wordpress.org. }
        wordpress_api_url: { type: string, description: A mirror of api.wordpress.org. }
        wp_cli_url: { type: string }
        wp_cli_sha256: { type: string }
        trusted_proxies:
          type: array
          items: { type: string }
          description: The addresses or networks of CDNs and load balancers whose X-Forwarded-For header is trusted.
        smtp_password_set: { type: boolean }
        dns01_credentials_set: { type: boolean }
      required: [smtp_password_set, dns01_credentials_set]
