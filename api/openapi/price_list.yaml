# Generated from PriceFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/billing/prices:
    get:
      operationId: prices.list
      summary: List the price lists
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PriceHistory" }
    post:
      operationId: prices.set
      summary: Set prices from a month on
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                from: { type: string, description: "The first month, as YYYY-MM. Defaults to the current one, which is then repriced from its start." }
                currency: { type: string, description: An ISO 4217 code. Required for the first list. }
                prices:
                  type: object
                  propertyNames: { enum: [cpu, memory, volume, ipv4, site] }
                  additionalProperties: { type: string }
                  description: Decimal strings. Other meters keep the price that they have in that month.
              required: [prices]
      responses:
        "200": { $ref: "#/components/responses/PriceListMutation" }
  /v1/billing/estimate:
    get:
      operationId: prices.estimate
      summary: Get the monthly cost of a change of reservations
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CostEstimate" }
components:
  responses:
    PriceListMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/PriceList" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    PriceList:
      type: object
      properties:
        from: { type: string, pattern: "^2[0-9]{3}-(0[1-9]|1[0-2])$", description: "The first month, in UTC." }
        currency: { type: string, description: An ISO 4217 code. }
        decimals: { type: integer, description: The decimals to which amounts are rounded. }
        prices:
          type: object
          propertyNames: { enum: [cpu, memory, volume, ipv4, site] }
          additionalProperties: { type: string, pattern: "^[0-9]{1,12}([.][0-9]{1,6})?$" }
          description: The price of one unit for one month. A meter without a price is free.
      required: [from, currency, decimals, prices]
    PriceHistory:
      type: object
      properties:
        items:
          type: array
          items: { $ref: "#/components/schemas/PriceList" }
          description: The latest first month comes first.
      required: [items]
    CostEstimate:
      type: object
      description: Both fields are absent if the current month has no prices.
      properties:
        currency: { type: string }
        amount: { type: string, description: "For a whole month; negative for a saving." }
