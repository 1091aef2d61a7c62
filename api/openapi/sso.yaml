# Generated from SsoSignInFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/auth/sso:
    get:
      operationId: auth.sso.providers
      summary: List the names of the identity providers
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SsoChoices" }
  /v1/auth/methods:
    get:
      operationId: auth.methods
      summary: Get the ways in which the caller can sign in
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SignInMethods" }
  /v1/auth/sso/start:
    post:
      operationId: auth.sso.start
      summary: Start a sign-in at an identity provider
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                provider: { type: string, minLength: 1, maxLength: 64 }
                reauthenticate: { type: boolean, description: Make the provider ask for credentials again. }
              required: [provider]
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SsoFlow" }
  /v1/auth/sso/login:
    post:
      operationId: auth.sso.login
      summary: "Sign in with a provider's code and set the session cookie"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                provider: { type: string, minLength: 1, maxLength: 64 }
                flow: { type: string, minLength: 43, maxLength: 100 }
                code: { type: string, maxLength: 8000, pattern: "\\S" }
                invitation: { type: string, maxLength: 100, description: Links the identity to the invited user. Only for a sign-in. }
              required: [provider, flow, code]
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SessionResponse" }
  /v1/auth/sso/link:
    post:
      operationId: auth.sso.link
      summary: "Link the caller to the identity of a provider's code"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                provider: { type: string, minLength: 1, maxLength: 64 }
                flow: { type: string, minLength: 43, maxLength: 100 }
                code: { type: string, maxLength: 8000, pattern: "\\S" }
                invitation: { type: string, maxLength: 100, description: Links the identity to the invited user. Only for a sign-in. }
              required: [provider, flow, code]
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SessionResponse" }
  /v1/auth/sso/step-up:
    post:
      operationId: auth.sso.step_up
      summary: "Confirm the caller's identity with a provider's code"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                provider: { type: string, minLength: 1, maxLength: 64 }
                flow: { type: string, minLength: 43, maxLength: 100 }
                code: { type: string, maxLength: 8000, pattern: "\\S" }
                invitation: { type: string, maxLength: 100, description: Links the identity to the invited user. Only for a sign-in. }
              required: [provider, flow, code]
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SessionResponse" }
components:
  responses: {  }
  schemas:
    SsoChoices:
      type: object
      properties:
        providers:
          type: array
          items: { type: string }
      required: [providers]
    SignInMethods:
      type: object
      properties:
        password: { type: boolean }
        provider: { type: string, description: The name of the linked identity provider. }
        second_factor: { type: boolean }
      required: [password, second_factor]
    SsoFlow:
      type: object
      properties:
        url: { type: string, description: Where to send the browser. }
        redirect_uri: { type: string }
        state: { type: string, description: The provider must return this value. }
        flow: { type: string, description: A secret to store in the browser until the provider returns. }
      required: [url, redirect_uri, state, flow]
    SessionResponse:
      type: object
      properties:
        user_id: { type: string }
        email: { type: string }
        csrf_token: { type: string }
        expires_at: { $ref: "#/components/schemas/Time" }
      required: [user_id, email, csrf_token, expires_at]
