"""Orders the repairs by what their steps need and change, and checks the result."""
