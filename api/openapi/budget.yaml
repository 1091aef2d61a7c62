# Generated from BudgetFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/budgets:
    get:
      operationId: budgets.list
      summary: List the budgets of an org and its projects
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BudgetList" }
  /v1/orgs/{org_id}/budget:
    put:
      operationId: budgets.set
      summary: Set the monthly budget of an org
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                amount: { type: string, description: "A decimal string, in the currency of the current prices." }
              required: [amount]
      responses:
        "200": { $ref: "#/components/responses/BudgetMutation" }
    delete:
      operationId: budgets.unset
      summary: Remove the budget of an org
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/orgs/{org_id}/projects/{project_id}/budget:
    put:
      operationId: project_budgets.set
      summary: Set the monthly budget of a project
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                amount: { type: string, description: "A decimal string, in the currency of the current prices." }
              required: [amount]
      responses:
        "200": { $ref: "#/components/responses/BudgetMutation" }
    delete:
      operationId: project_budgets.unset
      summary: Remove the budget of a project
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    BudgetMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Budget" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    BudgetStatus:
      type: object
      properties:
        org_id: { type: string }
        project_id: { type: string, description: Absent for the budget of the whole org. }
        name: { type: string, description: The name of the org or project. }
        amount: { type: string }
        currency: { type: string }
        state: { enum: [ok, nearly_spent, spent, currency_changed] }
        spent: { type: string, description: Absent if the currency has changed. }
        forecast: { type: string, description: The charges at the end of the month if nothing changes. }
      required: [org_id, name, amount, currency, state]
    BudgetList:
      type: object
      properties:
        items:
          type: array
          items: { $ref: "#/components/schemas/BudgetStatus" }
      required: [items]
    Budget:
      type: object
      properties:
        org_id: { type: string }
        project_id: { type: string, description: Absent for the budget of the whole org. }
        name: { type: string, description: The name of the org or project. }
        amount: { type: string }
        currency: { type: string }
      required: [org_id, name, amount, currency]
